import type { Api } from "../../common/api";
import { text } from "../text";

const words = text.customerImport;

/** Names the rows that an import of customers leaves out, or takes only in part. */
export const ImportRemarks = ({ of: { remarks } }: { of: Api["ImportedCustomers"] }) => (
  <>
    {remarks.map(({ remark, leftOut, count, rows }) => (
      <details key={remark}>
        <summary>
          <span>
            <span class={`badge ${leftOut ? "danger" : "warning"}`}>
              {words.rows({ count })} {leftOut && words.leftOut}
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
