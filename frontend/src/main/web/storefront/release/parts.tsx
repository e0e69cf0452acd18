/** What the pages of a release of one wine and of several wines share. */

import type { Sale } from "../../common/api";
import { duration, time } from "../../common/format";
import { announcedHash, lotterySeconds } from "../../common/lottery";
import { isLoggedIn } from "../../common/session";
import { messages } from "../../messages";
import { StatusPanel } from "../StatusPanel";

const text = messages.release;

export const Cancelled = ({ words }: { words: string }) => (
  <StatusPanel title={text.cancelled} settled>
    <p class="notice">{words}</p>
    <p>
      {text.refundNote} <a href="/orders">{text.yourOrders}</a>
    </p>
  </StatusPanel>
);

/** What the customer has to do before the opening. */
export function Checklist({ sale }: { sale: Sale }) {
  const isUser = isLoggedIn();

  return (
    <ul class="checklist">
      <li class={isUser ? "done" : ""}>
        {isUser ? text.signedIn : <a href={`/login?then=/sales/${sale.id}`}>{text.signInNow}</a>}
      </li>
    </ul>
  );
}

export function LotteryRules({ sale }: { sale: Sale }) {
  const start = time(sale.startsAt);
  const lottery = lotterySeconds(sale);
  const hash = announcedHash(sale);
  return (
    <>
      {" "}
      <p class="soft">
        {lottery > 1
          ? text.lottery.before({ window: duration(lottery) })
          : text.leaveOpen({ at: start })}
      </p>
      {hash && (
        <details>
          <summary>{text.lottery.fair}</summary>
          <p>{text.lottery.hash}</p>
          <p class="hash">
            <code>{hash}</code>
          </p>
        </details>
      )}
    </>
  );
}
