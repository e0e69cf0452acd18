import paths from "../paths.json";
import { text } from "../text";

/** Leads from a release or an allocation to the report of its orders. */
export const EarningsLink = ({ of: id, isMain }: { of: string; isMain?: boolean }) => (
  <a class={isMain ? "button primary" : "button"} href={`${paths.salesReport}?saleId=${id}`}>
    {text.report.earned}
  </a>
);
