import { useState } from "preact/hooks";
import { seconds } from "../common/format";
import { Fact } from "../console/Fact";
import { Section } from "../console/Section";
import { text } from "../console/text";
import { Alert } from "./Alert";
import { request, usePolled, type Result } from "./panel";

const texts = text.faultPanel.outage;

type Progress = {
  firstDeadline: string;
  deadline: string;
  refusals: number;
  status: string;
  answeredAt: string | null;
};

/** Takes the payment provider down past an order's deadline, and shows how the deadline moves. */
export function ProviderOutage() {
  const progress = usePolled<{ progress: Progress | null }>("GET", "/outage").data?.progress;
  const [started, setStarted] = useState<Result<Progress>>();
  const [isStarting, setStarting] = useState(false);
  const isBusy = isStarting || progress?.answeredAt === null;
  const start = async () => {
    if (isBusy) return;
    setStarting(true);
    setStarted(await request("POST", "/outages"));
    setStarting(false);
  };
  return (
    <Section title={texts.title}>
      <div class="row">
        <button class="button" type="button" aria-disabled={isBusy} onClick={start}>
          {texts.start}
        </button>
        <p>{texts.hint}</p>
      </div>
      <Alert message={started?.status === 401 ? text.faultPanel.processes.logIn : started?.error} />
      {progress && <Deadlines {...progress} />}
    </Section>
  );
}

function Deadlines({ firstDeadline, deadline, refusals, status, answeredAt }: Progress) {
  return (
    <>
      <dl class="stats" id="outage">
        <Fact name={texts.firstDeadline}>{seconds(firstDeadline)}</Fact>
        <Fact name={texts.refusals}>{refusals}</Fact>
        <Fact name={texts.deadline}>{seconds(deadline)}</Fact>
      </dl>
      <p role="status">
        {answeredAt ? texts.ended({ time: seconds(answeredAt), status }) : texts.waiting}
      </p>
    </>
  );
}
