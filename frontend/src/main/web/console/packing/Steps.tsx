import { useLoaded } from "../../common/useLoaded";
import paths from "../paths.json";
import { Section } from "../Section";
import { text } from "../text";
import { benchOf, nextOf, WAITING } from "./orders";
import { ScanField } from "./ScanField";
import { TrackingFile } from "./TrackingFile";
import { DialogButton } from "../Action";

const POLL_MILLIS = 10_000;

/**
 * Shows the steps of a packing day: print, pack and ship.
 *
 * @param q the text for which the list of orders is searched
 */
export function Steps({ q, isPickupOnly }: { q: string | undefined; isPickupOnly: boolean }) {
  const waiting = useLoaded(WAITING, () => POLL_MILLIS).data?.content;
  const first = waiting && nextOf(waiting);
  return (
    <>
      <Section title={text.stepPrint} span={3}>
        <p>{text.slipsDetail}</p>
        <div class="row">
          <a class="button" href={q ? `${paths.slips}?${new URLSearchParams({ q })}` : paths.slips}>
            {text.slips}
          </a>
        </div>
      </Section>
      <Section title={text.stepPack} span={4}>
        <div class="row">
          {first ? (
            <a class="button primary" href={benchOf(first)}>
              {text.startPacking}
            </a>
          ) : (
            waiting && <p>{text.allPacked}</p>
          )}
        </div>
        <ScanField label={text.scanSlip} />
      </Section>
      {!isPickupOnly && (
        <Section title={text.stepShip} span={5}>
          <p>{text.shipDetail}</p>
          <DialogButton title={text.numbersFromFile} isWide>
            <div class="stack">
              <TrackingFile />
            </div>
          </DialogButton>
        </Section>
      )}
    </>
  );
}
