import type { Allocation } from "../api";

/** Whether the list of an allocation, or of one of its wines, can still be changed. */
export const isRunning = ({ status }: Pick<Allocation, "status">) =>
  ["ALLOTTING", "SHORT", "SCHEDULED", "OPEN"].includes(status);
