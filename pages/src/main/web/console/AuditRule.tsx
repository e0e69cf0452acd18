import { language } from "../common/language";
import rules from "./auditRules.json";

const KOREAN: Record<string, string> = rules;

/**
 * Translates the name of a rule, which the services give in English. A rule that this page does not
 * know yet keeps its English name.
 */
export function AuditRule({ name }: { name: string }) {
  const korean = language === "ko" && inKorean(name);
  return korean ? <>{korean}</> : <span lang="en">{name}</span>;
}

function inKorean(name: string) {
  const [, service] = /^(\S+) answers$/.exec(name) ?? [];
  if (service) return `${service} 서비스가 응답합니다`;
  const [, sentence = name, grace] = /^(.*) \(grace (\d+) s\)$/.exec(name) ?? [];
  const rule = KOREAN[sentence];
  return rule && grace ? `${rule} (유예 ${grace}초)` : rule;
}
