import { useEffect, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { day, number, time } from "../../common/format";
import { postOnce } from "../../common/postOnce";
import { go, useQuery } from "../../common/router";
import { get } from "../../common/session";
import type { AnnouncementDraft } from "../api";
import { Board } from "../Board";
import paths from "../paths.json";
import { Rows } from "../Rows";
import { Section } from "../Section";
import { text } from "../text";
import { AnnouncementState, subjectOf } from "./AnnouncementState";
import { DraftForm } from "./DraftForm";
import { proposalFor } from "./proposal";

async function loadProposal(sale: string) {
  const { name, productId } = await get(apiPath("/api/sales/{id}", { id: sale }));
  return proposalFor(name, await get(apiPath("/api/products/{id}", { id: productId })));
}

export function AnnouncementsPage() {
  const sale = useQuery()[0].get("sale");
  const [proposal, setProposal] = useState<Partial<AnnouncementDraft>>();
  useEffect(() => {
    // If the proposal cannot be loaded, staff write the texts into an empty form.
    if (sale) loadProposal(sale).then(setProposal, () => setProposal({}));
  }, [sale]);
  const words = text.announcement;
  if (sale && !proposal) return <main id="main" class="page" aria-busy="true" />;
  return (
    <Board title={text.areas.announcements}>
      <Section title={words.write} span={5}>
        <p class="soft">{words.writeDetail}</p>
        <DraftForm
          draft={sale ? { saleId: sale, ...proposal } : {}}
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
