import { apiPath } from "../../common/apiPath";
import { day, number, time } from "../../common/format";
import { itemsOf } from "../../common/sales";
import { Rows } from "../Rows";
import { text } from "../text";
import { Board } from "../Board";
import paths from "../paths.json";
import { EventState } from "./EventState";
import { sumOf } from "./sumOf";

export function EventsPage() {
  return (
    <Board
      title={text.areas.events}
      action={
        <>
          <a class="button primary" href={paths.newEvent}>
            {text.planEvent}
          </a>
          <a class="button" href={`${paths.newEvent}?kind=ballot`}>
            {text.ballot.planEvent}
          </a>
        </>
      }
    >
      <Rows
        title={text.areas.events}

        path={apiPath("/api/events", { size: 25 })}
        idOf={({ id }) => id}
        columns={[
          {
            title: text.name,
            cell: ({ id, name }) => <a href={`/console/events/${id}`}>{name}</a>,
          },
          {
            title: text.state,
            cell: (event) => <EventState of={event} />,
          },
          {
            title: text.opens,
            cell: ({ startsAt }) => `${day(startsAt)} ${time(startsAt)}`,
          },
          {
            title: text.left,
            cell: (it) =>
              `${number(sumOf(itemsOf(it), "remaining"))} / ${number(sumOf(itemsOf(it), "quantity"))}`,
            isAmount: true,
          },
          {
            title: text.onWaitlist,
            cell: (it) => number(sumOf(itemsOf(it), "waiting")),
            isAmount: true,
          },
        ]}
        none={text.noEvents}
        isPaged
      />
    </Board>
  );
}
