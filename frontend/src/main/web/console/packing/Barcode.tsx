/**
 * Writes an order's number as ten digits. The barcode has no letters, because with a Korean
 * keyboard layout a scanner's letters arrive as Hangul.
 */
const digitsOf = (id: string) => String(parseInt(id.slice(-8), 16)).padStart(10, "0");

/** The last eight characters of an order's id, from a slip's barcode or its printed number. */
export function orderNumberIn(input: string): string | undefined {
  const code = input.replace(/[\s-]/g, "").toLowerCase();
  const number = /^\d{10}$/.test(code) ? Number(code).toString(16).padStart(8, "0") : code;
  return /^[\da-f]{8}$/.test(number) ? number : undefined;
}

export const Barcode = ({ of: id }: { of: string }) => (
  <img class="barcode" src={`/console/barcodes/${digitsOf(id)}`} alt="" />
);
