import { StatusPanel } from "../StatusPanel";

export const InProgress = ({ title, detail }: { title: string; detail: string }) => (
  <StatusPanel title={title}>
    <progress aria-label={title} />
    <p>{detail}</p>
  </StatusPanel>
);
