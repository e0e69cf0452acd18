import { CopyField } from "../CopyField";
import { Section } from "../Section";
import { text } from "../text";

/** The address of a release's page, to be pasted into a messenger. */
export function ReleaseLink({ of }: { of: string }) {
  const { notifyCustomers, link, copyLink, copied, copyByHand, linkHint } = text.announcement;
  return (
    <Section title={notifyCustomers}>
      <CopyField
        value={`${location.origin}/sales/${of}`}
        words={{ label: link, copy: copyLink, copied, copyByHand, hint: linkHint }}
      />
    </Section>
  );
}
