import { useEffect, useState } from "preact/hooks";
import { can } from "../../common/actions";
import { announce } from "../../common/announce";
import { Countdown, useSecondsLeft } from "../../common/Countdown";
import { Failure } from "../../common/Failure";
import { deadline, duration } from "../../common/format";
import { bottlesOf } from "../../common/orderFacts";
import type { Problem } from "../../common/session";
import { canPayOffline } from "../../common/shop";
import { Tally } from "../../common/Tally";
import { messages } from "../../messages";
import { BuyerRights } from "../BuyerRights";
import { StatusPanel } from "../StatusPanel";
import { AddToBox } from "./Box";
import { CancelButton } from "./CancelButton";
import { InProgress } from "./InProgress";
import { MethodChoice } from "./MethodChoice";
import { MoreTimeButton } from "./MoreTimeButton";
import type { OrderProps } from "./OrderProps";
import { PayButton } from "./PayButton";
import { useOrderChoices } from "./useOrderChoices";

/** Seconds left at which screen readers announce the time. */
const ANNOUNCED_AT = [300, 120, 60, 30];
const LAST_MINUTE = 60;
const OFFERS_MORE_TIME = 120;
const SECONDS_PER_MARK = 5;
const USUAL_WINDOW = 300;

/** An order that can be paid, with its countdown. */
export function AwaitingPayment({
  order,
  reload,
  title,
  problem,
}: OrderProps & { title?: string | undefined; problem?: Problem | undefined }) {
  const text = messages.status.toPay;
  const seconds = useSecondsLeft(order.paymentDueAt);
  const [window] = useState(Math.max(USUAL_WINDOW, seconds));
  const choices = useOrderChoices(order);

  useEffect(() => {
    if (ANNOUNCED_AT.includes(seconds))
      announce(
        seconds < 60
          ? text.left.seconds({ seconds })
          : text.left.minutes({ minutes: seconds / 60 }),
      );
    if (seconds === 0) void reload();
  }, [seconds]);

  if (seconds === 0) return <InProgress {...text.over} />;

  const isLate = seconds < LAST_MINUTE;
  const isDeclined = problem?.code === "PAYMENT_DECLINED" && problem.noMoneyMoved;
  const due = deadline(order.paymentDueAt!);
  return (
    <StatusPanel
      title={
        isDeclined
          ? text.declined
          : isLate
            ? text.lastMinute
            : (title ?? text.title({ count: bottlesOf(order) }))
      }
      hasFields
    >
      <div class="countdown">
        <Countdown seconds={seconds} late={isLate} />
        <Tally
          count={Math.ceil(seconds / SECONDS_PER_MARK)}
          of={Math.ceil(window / SECONDS_PER_MARK)}
          ticks
        />
      </div>
      <p>
        {detailOf(order, !!isDeclined, isLate)({ due })}
        {seconds > USUAL_WINDOW && ` ${text.inWords({ left: duration(seconds) })}`}
      </p>
      {order.promoCode && order.otherDiscount === 0 && <p class="notice">{text.promoCodeLost}</p>}
      {!isDeclined && <Failure of={problem} />}
      {choices.isLoading ? (
        <progress aria-label={messages.fulfilment.label} />
      ) : (
        <>
          {choices.fields}
          {/* Even an order with free delivery can earn the first order's delivery back. */}
          {can(order.actions.joinBox) && !order.boxId && choices.isDelivery && (
            <AddToBox order={order} reload={reload} isFolded={title !== undefined} />
          )}
          {canPayOffline ? (
            <MethodChoice
              order={order}
              reload={reload}
              choices={choices}
              offered={choices.methods}
            />
          ) : (
            <PayButton order={order} choices={choices} />
          )}
        </>
      )}
      <div class="row">
        {seconds <= OFFERS_MORE_TIME && <MoreTimeButton order={order} reload={reload} />}
        <CancelButton order={order} reload={reload} label={messages.status.cancel} />
      </div>
      <BuyerRights
        version={order.termsVersion}
        days={order.conditions?.withdrawalDays}
        isCheckout
      />
    </StatusPanel>
  );
}

function detailOf(order: OrderProps["order"], isDeclined: boolean, isLate: boolean) {
  const text = messages.status.toPay;
  if (isDeclined) return text.declinedDetail;
  if (order.extendedAfterOutage) return text.outageDetail;
  if (order.graceEndsAt === order.paymentDueAt) return text.graceDetail;
  if (canPayOffline) return text.chooseBy;
  return isLate ? text.lateDetail : text.detail;
}
