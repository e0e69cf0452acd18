import type { Wine } from "../../common/api";
import { text } from "../text";

/** Tells staff that the quantities of this wine count cases. It shows nothing for single bottles. */
export const CaseNotice = ({ of }: { of: Wine | undefined }) =>
  of?.packSize && of.packSize > 1 ? (
    <p class="notice">{text.countsCases({ bottles: of.packSize })}</p>
  ) : null;
