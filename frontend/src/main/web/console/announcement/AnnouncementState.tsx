import { language, type ByLanguage } from "../../common/language";
import type { Announcement } from "../api";
import { text } from "../text";

const BADGES = {
  DRAFT: "",
  SCHEDULED: "warning",
  SENDING: "warning",
  SENT: "success",
  STOPPED: "ended",
} satisfies Record<Announcement["status"], string>;

export const AnnouncementState = ({ of: { status } }: { of: Announcement }) => (
  <span class={`badge ${BADGES[status]}`}>{text.announcement.states[status]}</span>
);

export const subjectOf = ({ subject }: { subject: ByLanguage }) =>
  subject[language] || subject.en || Object.values(subject).find(Boolean) || "";
