import { apiPath } from "../../common/apiPath";
import { day, number, time } from "../../common/format";
import { postOnce } from "../../common/postOnce";
import { go, useQuery } from "../../common/router";
import { Board } from "../Board";
import paths from "../paths.json";
import { Rows } from "../Rows";
import { Section } from "../Section";
import { text } from "../text";
import { AnnouncementState, subjectOf } from "./AnnouncementState";
import { DraftForm } from "./DraftForm";

export function AnnouncementsPage() {
  const sale = useQuery()[0].get("sale");
  const words = text.announcement;
  return (
    <Board title={text.areas.announcements}>
      <Section title={words.write} span={5}>
        <p class="soft">{words.writeDetail}</p>
        <DraftForm
          draft={sale ? { eventId: sale } : {}}
          button={words.next}
          save={async (draft) => {
            const { id } = await postOnce("/api/announcements", draft);
            go(`${paths.announcements}/${id}`);
          }}
        />
      </Section>
      <Rows
        title={text.areas.announcements}
        span={7}
        path={apiPath("/api/announcements", { size: 25 })}
        idOf={({ id }) => id}
        columns={[
          {
            title: words.subjectColumn,
            cell: (it) => <a href={`${paths.announcements}/${it.id}`}>{subjectOf(it)}</a>,
          },
          { title: text.state, cell: (it) => <AnnouncementState of={it} /> },
          { title: text.at, cell: ({ sendAt }) => sendAt && `${day(sendAt)} ${time(sendAt)}` },
          { title: words.figures.sent, cell: ({ sent }) => number(sent), isAmount: true },
        ]}
        none={words.none}
        isPaged
      />
    </Board>
  );
}
