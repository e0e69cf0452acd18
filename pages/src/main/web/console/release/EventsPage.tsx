import type { SaleEvent } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Change } from "../../common/Change";
import { day, number, time } from "../../common/format";
import { postOnce } from "../../common/postOnce";
import { go } from "../../common/router";
import { Rows } from "../Rows";
import { Section } from "../Section";
import { text } from "../text";
import { EventFields, newPlan } from "./EventFields";
import { Board } from "../Board";

export const eventLook = ({ status }: SaleEvent) =>
  ({ SCHEDULED: "", OPEN: "success", SOLD_OUT: "warning", PAUSED: "warning", CLOSED: "ended" })[
    status
  ];

export function EventsPage() {
  return (
    <Board title={text.areas.events}>
      <Rows
        title={text.areas.events}
        span={8}
        path={apiPath("/api/events", { size: 25 })}
        idOf={({ id }) => id}
        columns={[
          {
            title: text.name,
            cell: ({ id, name }) => <a href={`/console/events/${id}`}>{name}</a>,
          },
          {
            title: text.state,
            cell: (event) => (
              <>
                <span class={`badge ${eventLook(event)}`}>{text.eventStates[event.status]}</span>{" "}
                {event.missing && (
                  <span class="badge danger">{text.missingShort({ units: event.missing })}</span>
                )}
              </>
            ),
          },
          {
            title: text.opens,
            cell: ({ startsAt }) => `${day(startsAt)} ${time(startsAt)}`,
          },
          {
            title: text.left,
            cell: ({ remaining, quantity }) => `${number(remaining)} / ${number(quantity)}`,
            isAmount: true,
          },
          { title: text.inQueue, cell: ({ waiting }) => number(waiting), isAmount: true },
        ]}
        none={text.noEvents}
        isPaged
      />
      <Section title={text.whatYouCanDo} span={4}>
        <Plan />
      </Section>
    </Board>
  );
}

const Plan = () => (
  <Change
    title={text.planEvent}
    button={text.planNow}
    action={async (fields) => {
      const event = await postOnce("/api/events", newPlan(fields));
      go(`/console/events/${event.id}`);
    }}
  >
    <EventFields />
  </Change>
);
