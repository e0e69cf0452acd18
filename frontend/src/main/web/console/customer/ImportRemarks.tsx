import type { Api } from "../../common/api";
import { text } from "../text";

const words = text.customerImport;

/** Names the rows that an import of customers leaves out, or takes only in part. */
export const ImportRemarks = ({ of: { remarks } }: { of: Api["ImportedCustomers"] }) => (
  <>
    {remarks.map(({ remark, skipped, count, rows }) => (
      <details key={remark}>
        <summary>
          <span>
            <span class={`badge ${skipped ? "danger" : "warning"}`}>
              {words.rows({ count })} {skipped && words.skipped}
            </span>{" "}
            {words.remarks[remark]}
          </span>
        </summary>
        <ul>
          {rows.map(({ row, email }) => (
            <li>
              {text.fileRow} {row}
              {text.colon} {email}
            </li>
          ))}
          {count > rows.length && <li>{words.more({ count: count - rows.length })}</li>}
        </ul>
      </details>
    ))}
  </>
);
