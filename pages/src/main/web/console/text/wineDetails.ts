import type { Api } from "../../common/api";
import { number } from "../../common/format";
import { t } from "./translate";

/** Finding wines, their photos, notes and scores, and the merchant's own terms. */
export const wineDetails = {
  wineSearchHint: t("Name, grape or your own number", "와인명, 품종, 자체 상품 코드"),
  onSale: t("On sale", "판매 중"),
  firstOfWines: (shown: number, total: number) =>
    t(
      `The list has the first ${number(shown)} of ${number(total)} wines. Type more words to narrow it.`,
      `와인 ${number(total)}종 중 처음 ${number(shown)}종입니다. 검색어를 더 입력해 범위를 좁혀 주세요.`,
    ),

  photoNumber: (place: number) => t(`Photo ${place}`, `사진 ${place}`),
  isFirstPhoto: t("Shown on the shelf", "목록에 보이는 대표 사진"),
  putPhotoFirst: t("Show it first", "대표 사진으로"),

  tastingFields: t("Tasting note, food and critics", "테이스팅 노트, 음식, 평론가 점수"),
  pairings: t("Food that goes with it", "어울리는 음식"),
  scoreNumber: (place: number) => t(`Score ${place}`, `점수 ${place}`),
  critic: t("Critic", "평론가"),
  points: t("Points", "점수"),
  outOf: t("Out of", "만점"),
  scoresHint: t(
    "To remove a score, empty the field of its critic.",
    "점수를 지우려면 평론가 칸을 비워 주세요.",
  ),

  wineTerms: {
    missing: t("Not translated", "번역되지 않은 이름"),
    noneMissing: t(
      "All regions, grapes, foods and critics of your wines are translated.",
      "와인에 입력한 산지, 품종, 음식, 평론가가 모두 번역되어 있습니다.",
    ),
    own: t("Your translations", "직접 추가한 번역"),
    noneOwn: t("You have not added a translation yet.", "직접 추가한 번역이 없습니다."),
    translate: t("Translate", "번역하기"),
    change: t("Change", "수정"),
    deleteDetail: t(
      "Wines will show the name as it was entered, or with the built-in translation if there is one.",
      "기본 번역이 있으면 그 번역으로, 없으면 입력한 그대로 표시됩니다.",
    ),
    form: t("Add or change a translation", "번역 추가 또는 수정"),
    kind: t("List", "구분"),
    kinds: {
      REGION: t("Regions", "산지"),
      GRAPE: t("Grapes", "품종"),
      FOOD: t("Foods", "음식"),
      CRITIC: t("Critics", "평론가"),
      COUNTRY: t("Countries", "국가"),
    } satisfies Record<Api["OwnTerm"]["kind"], string>,
    en: t("In English", "영문"),
    enHint: t(
      "If the list has this name already, your translation replaces the built-in one",
      "목록에 이미 있는 이름이면 기본 번역 대신 이 번역을 씁니다",
    ),
    ko: t("In Hangul", "한글"),
    others: t("Other spellings", "다른 표기"),
    othersHint: t("Optional. Separate them with commas", "선택 사항. 여러 개는 쉼표로 구분합니다"),
    under: {
      REGION: t("The larger region that it lies in", "상위 산지"),
      GRAPE: t("The usual name of the same grape", "같은 품종의 대표 이름"),
      FOOD: t("The kind of food that it belongs to", "상위 음식 분류"),
      CRITIC: t("The usual name of the same critic", "같은 평론가의 대표 이름"),
    },
    saved: (en: string, ko: string) =>
      t(
        `Saved: ${en}, ${ko}. The pages show it now, and the search finds it shortly.`,
        `${en}, ${ko} 번역을 저장했습니다. 화면에는 바로, 검색에는 잠시 뒤 반영됩니다.`,
      ),
  },
};
