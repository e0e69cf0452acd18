import { useState } from "preact/hooks";
import type { Api, Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { Field, fieldsOf } from "../../common/Field";
import { freshKey } from "../../common/idempotencyKey";
import { retryWhileUnavailable } from "../../common/postOnce";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { DialogButton } from "../Action";
import { showOutcome } from "../Outcome";
import { WineChoice } from "../stock/WineChoice";
import { text } from "../text";
import { affectsCustomers, PosSaleSources } from "./PosSaleSources";

const words = text.pos;

type Props = {
  /** Without a wine, the form asks for one, and is the main action of its page. */
  wine?: Wine;
  reload: () => Promise<void>;
};

/** Records a sale at the POS, after it has shown whose bottles the sale takes. */
export function PosSale({ wine, reload }: Props) {
  // The reference stays until the sale gets a response, so that another attempt cannot count twice.
  const [reference, setReference] = useState(freshKey);
  const [shown, setPreview] = useState<{ taking: Api["PosSaleSources"]; isChanged: boolean }>();
  const { isBusy, problem, run } = useAction();

  const submit = (event: SubmitEvent) => {
    const form = event.currentTarget as HTMLFormElement;
    const { productId, sold } = fieldsOf<"productId" | "sold">(event);
    const lines = [{ productId: wine?.id ?? productId, quantity: -Number(sold) }];
    const send = (preview: boolean) =>
      retryWhileUnavailable(() =>
        call("POST", apiPath("/api/products/stock-updates", { preview }), {
          body: { kind: "DIFFERENCES", reference: `console/${reference}`, lines },
        }),
      );
    void run(async () => {
      // An order may have taken the free bottles since staff saw them.
      const taking = (await send(true)).wines[0]?.taking;
      if (taking && JSON.stringify(taking) !== JSON.stringify(shown?.taking)) {
        setPreview({ taking, isChanged: !!shown });
        return;
      }
      const { outcome } = (await send(false)).lines[0]!;
      setPreview(undefined);
      setReference(freshKey());
      await reload();
      form.closest("dialog")?.close();
      showOutcome(outcome === "RECORDED" ? words.sold : words.outcomes[outcome]);
    });
  };
  return (
    <DialogButton title={words.sell} isMain={!wine}>
      <form class="stack" onSubmit={submit}>
        {!wine && (
          <WineChoice
            allowsGoods
            key={`wine ${reference}`}
            chosen={undefined}
            onChoose={() => setPreview(undefined)}
          />
        )}
        <Field
          key={reference}
          name="sold"
          type="number"
          label={words.quantity}
          hint={words.quantityHint}
          min={1}
          defaultValue="1"
          onInput={() => setPreview(undefined)}
          required
        />
        <div class="stack" aria-live="polite">
          {shown?.isChanged && <p class="notice warning">{words.changed}</p>}
          {shown && <PosSaleSources of={shown.taking} />}
        </div>
        <Failure of={problem} />
        <button
          class={affectsCustomers(shown?.taking) ? "button danger" : "button primary"}
          aria-disabled={isBusy}
        >
          {shown ? words.sellNow : words.check}
        </button>
      </form>
    </DialogButton>
  );
}
