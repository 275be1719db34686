/** Sets a map entry and returns the value, for lazy initialisation: `map.get(key) ?? setAndReturn(map, key, create())`. */
export function setAndReturn<Key, Value>(
  map: { set(key: Key, value: Value): unknown },
  key: Key,
  value: NoInfer<Value>,
): Value {
  map.set(key, value);
  return value;
}
