/**
 * Pairs of machine messages with semantic similarity scores. A language model wrote and labelled them, so they show encoder behaviour, not
 * human judgement.
 * Scale of the STS Benchmark (D. Cer et al., SemEval-2017 Task 1): 5 same meaning, 4 unimportant details differ, 3 important details
 * differ, 2 some details shared, 1 same topic, 0 unrelated.
 */
import type { TextPair } from "./text-pair.ts";

const PAIRS = `
5	Bearing 3 is too hot.	Bearing 3 is overheating.
5	Oil pressure is low in pump 2.	Pump 2: oil pressure low
5	The conveyor has stopped.	The conveyor belt is standing still.
5	Emergency stop pressed at line 4.	Someone pressed the emergency stop on line 4.
5	Battery of the sensor is almost empty.	The sensor's battery is nearly flat.
5	Filter clogged, please replace.	The filter is blocked and must be changed.
5	Motor current exceeds the limit.	The motor draws more current than allowed.
5	No connection to the controller.	The controller cannot be reached.
5	Tank 7 is full.	Tank 7 has reached its maximum level.
5	Spindle vibration is above the alarm limit.	The spindle vibrates more than the alarm limit permits.
5	The door of cabinet 12 is open.	Cabinet 12: door open
5	Compressor restarted after a power failure.	After the power cut the compressor started again.
5	The coolant level is low.	There is too little coolant left.
5	Maintenance finished, machine released.	Service is done and the machine may run again.
5	Smoke detected in hall B.	The smoke detector in hall B has gone off.
5	Fan 1 does not turn.	Fan 1 is not spinning.
5	Gas leak at the boiler.	The boiler is leaking gas.
5	The valve is stuck in the closed position.	The valve is jammed shut.
5	Calibration of the scale is overdue.	The scale should have been calibrated already.
5	The drive belt has torn.	Drive belt broken
5	Cutting tool worn out, change it.	The cutter is blunt and needs replacement.
5	Pressure is back to normal.	The pressure has returned to its usual range.
4	Bearing 3 is too hot.	Bearing 3 is too hot: 94 °C.
4	The conveyor has stopped.	The conveyor stopped a minute ago.
4	Pump 2 runs dry.	Pump 2 is running dry, no water at the inlet.
4	Oil change due in 20 hours.	Oil change due in 18 hours.
4	Motor 5 started.	Motor 5 started by the operator.
4	Temperature in the oven is 181 °C.	Temperature in the oven is 182 °C.
4	Filter clogged, please replace.	The filter is 95 % clogged and must be changed soon.
4	No paper in the label printer.	The label printer at the packing station is out of paper.
4	Vibration is rising slowly.	Vibration has risen slowly since Monday.
4	The robot is waiting for parts.	The welding robot waits because no parts arrive.
4	Air pressure dropped below 5 bar.	Air pressure fell to 4.9 bar.
4	Door open in cabinet 12.	The door of cabinet 12 has been open for five minutes.
4	Humidity in the store room is too high.	It is too humid in the store room, 78 %.
4	Self-test passed.	Self-test passed without findings.
4	The gearbox makes a grinding noise.	Unusual grinding noise from the gearbox, worse under load.
4	Power supply restored.	Power supply restored at 06:12.
4	Gateway rebooted.	The gateway rebooted after an update.
4	Water found under the press.	There is a puddle of water below the press.
3	Bearing 3 is warm.	Bearing 3 is dangerously hot.
3	Oil pressure is falling.	Oil pressure is gone.
3	Pump 2 will be serviced tomorrow.	Pump 2 was serviced yesterday.
3	The motor stopped because of overload.	The motor stopped because of a broken fuse.
3	The tank is half full.	The tank is nearly full.
3	Vibration is slightly above normal.	Vibration is far above the alarm limit.
3	The valve opens too slowly.	The valve does not open at all.
3	Filter should be changed this month.	Filter must be changed at once.
3	Two of six heaters have failed.	All heaters have failed.
3	The conveyor runs at half speed.	The conveyor runs unevenly.
2	Bearing 3 is too hot.	Bearing 8 is too hot.
2	Bearing 3 is too hot.	Bearing 3 is too loud.
2	Pump 2 started.	Pump 2 stopped.
2	Valve 4 is open.	Valve 4 is closed.
2	Pressure is back to normal.	Pressure is no longer normal.
2	The door of cabinet 12 is open.	The door of cabinet 12 is locked.
2	Temperature in the oven is 180 °C.	Temperature in the oven is 480 °C.
2	Oil pressure is low in pump 2.	Oil pressure is high in pump 2.
2	Motor current exceeds the limit.	Motor current is within limits.
2	No leak found at the boiler.	Leak found at the boiler.
2	Self-test passed.	Self-test failed.
2	The sensor's battery is nearly flat.	The sensor's battery was replaced.
2	Tank 7 is full.	Tank 7 is empty.
2	Emergency stop pressed at line 4.	Emergency stop released at line 4.
2	The robot is waiting for parts.	The robot dropped a part.
2	Cooling water is too warm.	Cooling water is frozen.
2	Connection to the controller lost.	Connection to the controller restored.
2	Air filter of compressor 1 is clean.	Air filter of compressor 1 is clogged.
2	The spindle has reached its speed.	The spindle cannot reach its speed.
2	Maintenance of press 3 begins.	Maintenance of press 3 has been cancelled.
2	Smoke detected in hall B.	Smoke detector in hall B is faulty.
2	Level sensor reports 20 cm.	Level sensor reports nothing.
1	Bearing 3 is too hot.	The lubricant of bearing 3 was ordered.
1	Pump 2 runs dry.	The pump room needs cleaning.
1	Motor 5 started.	Motor 9 has lost its phase sensor.
1	The conveyor has stopped.	The conveyor's new belt is blue.
1	Oil change due in 20 hours.	Oil leaks from the hydraulic unit.
1	Compressor 1 is idle.	The compressor's safety valve has burst.
1	Humidity in the store room is too high.	The store room's light is broken.
1	Vibration is rising slowly.	The vibration sensor was moved to the other side.
1	Gas leak at the boiler.	The boiler has run for 1,000 hours.
1	Label printer is out of paper.	Labels were printed upside down.
1	Tank 7 is full.	A forklift has hit tank 7.
1	The valve is jammed shut.	The valve's manual is in the cabinet.
1	The gateway rebooted.	The gateway's clock is an hour late.
1	Air pressure dropped below 5 bar.	Outside air is dusty today.
1	Cutter is blunt.	The cutter's guard was left open.
1	Fan 1 does not turn.	The fan's filter mat has arrived.
0	Bearing 3 is too hot.	The shift ends at ten.
0	The conveyor has stopped.	Humidity is 40 %.
0	Self-test passed.	A window in hall B is broken.
0	Oil pressure is low in pump 2.	Visitors arrive at the main gate.
0	Tank 7 is full.	The robot lost its calibration.
0	Gas leak at the boiler.	Label printer is out of paper.
0	Battery of the sensor is almost empty.	The press is ready.
0	Maintenance finished, machine released.	Smoke detected in the server room.
0	Door open in cabinet 12.	The drive belt has torn.
0	Vibration is rising slowly.	The order list was printed.
0	Motor current exceeds the limit.	Water tank refilled.
0	No connection to the controller.	The cutter is blunt.
0	Compressor restarted after a power failure.	The scale shows 12 kg.
0	The valve is stuck.	Somebody forgot their gloves at line 2.
0	Temperature in the oven is 180 °C.	Forklift 3 needs a new tyre.
0	Fan 1 does not turn.	Delivery of steel is late.
0	Coolant level is low.	The fire drill starts at noon.
0	Spindle vibration is above the alarm limit.	All lights are off.`;

export const MESSAGE_PAIRS: readonly TextPair[] = PAIRS.trim()
  .split("\n")
  .map((line) => {
    const [score, first, second] = line.split("\t");
    return { score: Number(score), first: first, second: second };
  });
