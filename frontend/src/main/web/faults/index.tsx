/** The fault injection page. Only the local mall serves it; it is not part of this module's jar. */
import "../common/tokens.css";
import "../common/components.css";
import "../common/components.later.css";
import "../console/console.css";
import "./faults.css";
import { render } from "preact";
import type { Summary } from "../console/api";
import { SagaOverview } from "../console/saga/SagaOverview";
import { Section } from "../console/Section";
import { text } from "../console/text";
import { Alert } from "./Alert";
import { CouponFailure } from "./CouponFailure";
import { Experiment } from "./Experiment";
import { usePolled } from "./panel";
import { Processes } from "./Processes";
import { ProviderOutage } from "./ProviderOutage";

const texts = text.faultPanel;

function LiveSagas() {
  const summary = usePolled<Summary>("GET", "/api/sagas/summary");
  const pending = usePolled<{ orders: number }>("GET", "/api/orders/pending");
  return (
    <Section title={text.areas.sagas}>
      <SagaOverview summary={summary.data} pending={pending.data?.orders} />
      <Alert message={(summary.error ?? pending.error) && texts.countsUnavailable} />
    </Section>
  );
}

render(
  <main class="page">
    <div class="board">
      <header>
        <h1>{texts.title}</h1>
        <p>{texts.intro}</p>
      </header>
      <CouponFailure />
      <ProviderOutage />
      <LiveSagas />
      <Processes />
      <Experiment />
    </div>
  </main>,
  document.body,
);
