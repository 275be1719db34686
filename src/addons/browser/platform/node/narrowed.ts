/** The forms of an overloaded Node function that a shim implements. It compiles only while the original has them. */
export type Narrowed<_Original extends Form, Form> = Form;
