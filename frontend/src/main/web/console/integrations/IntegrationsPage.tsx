import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { Board } from "../Board";
import { text } from "../text";
import { CreatedKey, CreateKey, Keys } from "./Keys";
import { Webhooks } from "./Webhooks";

/** The shop's integrations. */
export function IntegrationsPage() {
  const [created, setCreated] = useState<Api["CreatedApiKey"]>();
  return (
    <Board title={text.areas.integrations} action={<CreateKey onCreated={setCreated} />}>
      {created && <CreatedKey of={created} />}
      <Keys key={created?.id} />
      <Webhooks />
    </Board>
  );
}
