import { useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import type { Announcement } from "../api";
import { Board, NotLoaded } from "../Board";
import { DeleteButton } from "../DeleteButton";
import paths from "../paths.json";
import { Section } from "../Section";
import { text } from "../text";
import { AnnouncementState, subjectOf } from "./AnnouncementState";
import { DraftForm } from "./DraftForm";
import { Preview } from "./Preview";
import { Progress, SendForm } from "./Sending";

const pollInterval = ({ status, waiting }: Announcement) =>
  status === "SCHEDULED" || status === "SENDING" || waiting > 0 ? 2_000 : undefined;

/** An announcement: its draft, its email, and its sending. */
export function AnnouncementPage({ id }: { id: string }) {
  const path = apiPath("/api/announcements/{id}", { id });
  const { data: it, problem, reload } = useLoaded(path, pollInterval);
  const [isEdited, setEdited] = useState(false);
  const [saves, setSaves] = useState(0);
  if (problem) return <NotLoaded problem={problem} />;
  if (!it) return <main id="main" class="page" aria-busy="true" />;
  const words = text.announcement;
  const isDraft = it.status === "DRAFT";

  return (
    <Board
      title={subjectOf(it)}
      aside={
        <>
          <AnnouncementState of={it} />
          {isDraft && (
            <div class="row push">
              <DeleteButton
                name={subjectOf(it)}
                path={path}
                detail={words.deleteDetail}
                list={paths.announcements}
              />
            </div>
          )}
        </>
      }
    >
      {isDraft ? (
        <Section title={words.states.DRAFT} span={5}>
          <DraftForm
            key={saves}
            draft={it}
            button={text.save}
            isMain={isEdited}
            onEdit={() => setEdited(true)}
            save={async (body) => {
              await call("PUT", path, { body });
              await reload();
              setEdited(false);
              setSaves(saves + 1);
            }}
          />
        </Section>
      ) : (
        <Section title={words.sending} span={5}>
          <Progress of={it} reload={reload} />
        </Section>
      )}
      <Section title={words.email} span={7}>
        <Preview key={saves} id={id} />
      </Section>
      {isDraft && (
        <Section title={words.sending} span={5}>
          {isEdited ? (
            <p class="notice warning">{words.saveFirst}</p>
          ) : (
            <SendForm id={id} reload={reload} />
          )}
        </Section>
      )}
    </Board>
  );
}
