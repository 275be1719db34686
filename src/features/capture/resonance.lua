-- Wireshark dissector of resonance-sim for semantic events, V-Frames and PoR beacons. Load it with -X lua_script:resonance.lua.
-- The formats are those of semantic-event.ts, rule-frames.ts, v-frames/frame-format.ts and phase-locking/beacon.ts in sim/protocol/resonance/.
local resonance = Proto("resonance", "Resonance")

local TYPES = { [0] = "Think", "Cache", "Ask", "Sync", "Critique" }
local MODALITIES = { [0] = "text", "image", "audio", "graph", "mixed" }
local DTYPES = { "F16", "I8", "Q4", [16] = "SparseCoo" }
local THINK, SYNC, I8, CONTROL_STREAM, EVENT_STREAM, BEACON_BYTES, RATE_BEACON_BYTES = 0, 3, 2, 0, 3, 13, 19
local NEIGHBOUR_PORT, SERVICE_PORT = 61616, 61617

local fields = {}
--- Declares the display filter field `resonance.NAME`.
local function field(kind, name, ...)
  fields[name] = ProtoField[kind]("resonance." .. name, ...)
  return fields[name]
end

field("none", "event", "Semantic event")
field("none", "vframe", "V-Frame")
field("none", "por", "PoR beacon")
field("uint8", "vframe.type", "Type", base.DEC, TYPES)
field("uint16", "vframe.flags", "Flags (1 zstd, 2 encrypted, 4 strong tail)", base.HEX)
field("uint32", "vframe.stream_id", "Stream")
field("uint64", "vframe.frame_seq", "Sequence number")
field("uint32", "vframe.space_hash", "Space hash", base.HEX)
field("uint8", "vframe.modality", "Modality", base.DEC, MODALITIES)
field("uint8", "vframe.dtype", "Slice", base.DEC, DTYPES)
field("uint32", "vframe.shape", "Dimension")
field("bytes", "vframe.payload", "Payload")
field("string", "vframe.document", "Document")
field("uint32", "vframe.crc", "CRC-32", base.HEX)
field("double", "por.cycles", "Cycles")
field("bool", "por.wants_reply", "Reply requested")
-- By protobuf tag: field number × 8 + wire type.
local EVENT_FIELDS = {
  [10] = field("string", "event.node_id", "Origin"),
  [16] = field("int64", "event.timestamp", "Timestamp (ms)"),
  [26] = field("bytes", "event.vector", "Packed vector"),
  [32] = field("int64", "event.dimensions", "Dimensions"),
  [40] = field("int64", "event.ttl", "TTL"),
  [50] = field("string", "event.label", "Label"),
  [58] = field("bytes", "event.meta", "Metadata entry"),
  [98] = field("bytes", "event.data", "Data of a rule"),
}
local BATCH_FIELDS = { [106] = true }
resonance.fields = fields

--- Returns a varint and the offset behind it.
local function read_varint(range, at)
  local value = Int64(0)
  for shift = 0, 63, 7 do
    local byte = range:range(at, 1):uint()
    value, at = value:bor(Int64(byte % 128):lshift(shift)), at + 1
    if byte < 128 then return value, at end
  end
  error("varint too long")
end

--- Returns a message's fields as a list of tag, bytes and number, and their values by tag. Throws on other bytes.
local function read_fields(range, known)
  local list, values, at = {}, {}, 0
  while at < range:len() do
    local tag, number, from = range:range(at, 1):uint(), read_varint(range, at + 1)
    local is_number = assert(known[tag]) and tag % 8 == 0
    local bytes = is_number and range:range(at + 1, from - at - 1) or range:range(from, number:tonumber())
    values[tag] = is_number and number or bytes:string(ENC_UTF_8)
    list[#list + 1] = { tag, bytes, is_number and number }
    at = is_number and from or from + bytes:len()
  end
  return list, values
end

--- Each `add_` function returns a summary, or nil if the bytes are something else.
local function add_event(range, tree)
  local is_event, list, values = pcall(read_fields, range, EVENT_FIELDS)
  if not is_event or not values[10] then return nil end
  tree = tree:add(fields.event, range)
  for _, one in ipairs(list) do
    local event_field, bytes, number = EVENT_FIELDS[one[1]], one[2], one[3]
    if number then tree:add(event_field, bytes, number) else tree:add_packet_field(event_field, bytes, ENC_UTF_8) end
  end
  return ("Event %s@%s, TTL %s"):format(values[10], tostring(values[16] or 0), tostring(values[40] or 0))
end

local function add_beacon(range, tree)
  local cycles = range:range(4, 4):le_uint() + range:range(0, 4):le_uint() / 2 ^ 32
  tree = tree:add(fields.por, range)
  tree:add(fields["por.cycles"], range:range(0, 8), cycles)
  tree:add(fields["por.wants_reply"], range:range(8, 1))
  return ("PoR beacon, cycle %.6f"):format(cycles)
end

--- The V-Frame between two offsets, if the bytes there have its version and room for its slices.
local function vframe_at(tvb, from, to)
  local range = to - from >= 33 and tvb(from, to - from)
  return range and range(0, 1):uint() == 1 and 33 + 4 * range(16, 8):le_uint64():tonumber() <= to - from and range:tvb()
end

local function add_vframe(tvb, pinfo, root)
  local tree, slices, crc_at = root:add(fields.vframe, tvb()), tvb(16, 4):le_uint(), tvb:len() - 4
  local function add(name, at, bytes)
    tree:add_le(fields["vframe." .. name], tvb(at, bytes))
    return bytes <= 4 and tvb(at, bytes):le_uint()
  end
  local type, flags, stream, at = add("type", 1, 1), add("flags", 2, 2), add("stream_id", 4, 4), 29 + 4 * slices
  add("frame_seq", 8, 8)
  add("space_hash", at - 5, 4)
  add("modality", at - 1, 1)
  local summary, is_plain = ("V-Frame %s, stream %d"):format(TYPES[type] or type, stream), flags % 4 == 0
  for slice = 0, is_plain and slices - 1 or -1 do
    local dtype, rank, length = add("dtype", at, 1), tvb(at + 1, 1):uint(), tvb(24 + 4 * slice, 4):le_uint()
    if at + 2 + 4 * rank + length > crc_at then return summary .. " [truncated]" end
    for dimension = 0, rank - 1 do add("shape", at + 2 + 4 * dimension, 4) end
    at = at + 2 + 4 * rank + length
    local payload, is_single = tvb(at - length, length), type == THINK and slices == 1 and dtype == I8 and pinfo.dst_port ~= SERVICE_PORT
    if length > 0 then tree:add(fields["vframe.payload"], payload) end
    if type == SYNC and slice == 0 then tree:add(fields["vframe.document"], payload, payload:string(ENC_UTF_8)) end
    if is_single and stream == EVENT_STREAM then summary = add_event(payload, root) or summary end
    if is_single and stream == CONTROL_STREAM and (length == BEACON_BYTES or length == RATE_BEACON_BYTES) then summary = add_beacon(payload, root) end
  end
  add("crc", crc_at, 4)
  return summary
end

local function add_batch(range, pinfo, tree)
  local is_batch, list = pcall(read_fields, range, BATCH_FIELDS)
  if not is_batch or #list < 2 then return nil end
  for _, one in ipairs(list) do
    local frame = vframe_at(one[2]:tvb(), 0, one[2]:len())
    if frame then add_vframe(frame, pinfo, tree) else add_event(one[2], tree) end
  end
  return ("Batch of %d events"):format(#list)
end

function resonance.dissector(tvb, pinfo, root)
  if tvb:len() == 0 then return 0 end
  local tree, length = root:add(resonance, tvb()), tvb:len()
  -- Two wrappers begin with 2: the envelope of alignment sessions, and the packet of V-Stream's reliable transport.
  local is_wrapped = length > 4 and tvb(0, 1):uint() == 2
  local frame = vframe_at(tvb, 0, length)
    or is_wrapped and (vframe_at(tvb, 4 + tvb(2, 2):uint(), length) or vframe_at(tvb, 14, length - 4))
  local summary = frame and add_vframe(frame, pinfo, tree) or add_event(tvb(), tree) or add_batch(tvb(), pinfo, tree)
  pinfo.cols.protocol, pinfo.cols.info = "Resonance", summary or "Other message"
end
DissectorTable.get("udp.port"):add(NEIGHBOUR_PORT .. "-" .. SERVICE_PORT, resonance)

-- Passes 6LoWPAN on to Wireshark without the link's bytes that are only a length, which would count as UDP or TCP payload.
local link = Proto("resonance_link", "6LoWPAN in a simulated frame")
function link.dissector(tvb, pinfo, root)
  local length, missing = tvb:len(), tvb:reported_len() - tvb:len()
  -- A LoRa mesh's header has 4 bytes and LoRaWAN's 13; low-power listening pads to 34. RPL is cut after its UDP header (0xf3).
  local is_whole = (missing == 4 or missing == 13 or length + missing == 34) and length > 4 and tvb(length - 4, 1):uint() ~= 0xf3
  return length > 0 and Dissector.get("6lowpan"):call(is_whole and tvb(0, length):tvb() or tvb, pinfo, root) or 0
end
DissectorTable.get("loratap.syncword"):add_for_decode_as(link)
DissectorTable.get("wpan.panid"):add_for_decode_as(link)
