/** Networks in which all nodes subscribe, nodes move, or a gateway fails. */
import type { Questions, Studies } from "../definition.ts";

export const MESH_QUESTIONS = {} satisfies Questions;

export const MESH_STUDIES = {} satisfies Studies;
