import { apiPath } from "../../common/apiPath";
import { Field, type Fields } from "../../common/Field";
import { postOnce } from "../../common/postOnce";
import { Action } from "../Action";
import { text } from "../text";

type Props = { of: string; productId: string; reload: () => Promise<unknown> };

/** Takes broken bottles out of a release or an allocation, and out of the stock. */
export const WriteOff = ({ of, productId, reload }: Props) => (
  <Action
    title={text.writeOff.title}
    button={text.writeOff.button}
    successMessage={text.writeOff.done}
    isDangerous
    isCumulative
    action={async ({ broken, reason }: Fields<"broken" | "reason">) => {
      await postOnce(apiPath("/api/sales/{id}/write-offs", { id: of, productId }), {
        quantity: Number(broken),
        reason,
      });
      await reload();
    }}
  >
    <p class="soft">{text.writeOff.detail}</p>
    <Field name="broken" type="number" min={1} label={text.writeOff.howMany} required />
    <Field name="reason" label={text.writeOff.why} maxLength={500} required />
  </Action>
);
