import { number } from "../../common/format";
import type { Movement, Replenishment } from "../api";
import { s, t } from "./translate";

/** Wines and their stock. */
export const stock = {
  wine: t("Wine", "와인"),
  wines: t("Wines", "와인"),
  noWines: t("No wines match.", "맞는 와인이 없습니다."),
  anyType: t("Any type", "모든 종류"),
  fewestFirst: t("Fewest first", "적은 순"),
  left: t("Left", "남음"),
  countsCases: (bottles: number) =>
    t(
      `This wine is sold in cases of ${bottles} bottles. Its price is for one case, and all its quantities count cases.`,
      `이 와인은 ${bottles}병 묶음으로 판매합니다. 가격은 한 묶음의 값이고, 수량은 모두 묶음 단위입니다.`,
    ),
  inQueue: t("In the queue", "대기"),
  factory: t("Orders to the factory", "공장 주문"),
  factoryOrder: (units: number, state: string) =>
    t(`${number(units)}, ${state}`, `${number(units)}개, ${state}`),
  factoryStates: {
    OPEN: t("not accepted yet", "접수 전"),
    ORDERED: t("ordered", "주문함"),
    FULFILLED: t("delivered", "들어옴"),
    FAILED: t("failed", "실패"),
  } satisfies Record<Replenishment["status"], string>,
  noFactoryOrders: t("Nothing has been ordered.", "주문한 것이 없습니다."),
  onHand: (units: number) => t(`${number(units)} units on hand`, `보유 ${number(units)}개`),
  free: t("free", "판매 가능"),
  held: t("held for orders", "주문에 확보"),
  allotted: t("allotted to releases", "선착순 판매에 배정"),
  waitingInQueue: (orders: number) =>
    t(
      `${number(orders)} order${s(orders)} in the queue`,
      `줄에서 기다리는 주문 ${number(orders)}건`,
    ),
  drift: (units: number) =>
    t(
      `The counters differ from the ledger by ${units}. See the audit.`,
      `집계와 장부가 ${units}개 다릅니다. 점검을 보십시오.`,
    ),
  asCustomersSee: t("What customers see", "고객 화면으로 보기"),
  ledger: t("Ledger", "장부"),
  noMovements: t("There are no stock movements yet.", "들어오거나 나간 와인이 없습니다."),
  movements: {
    INITIAL: t("initial stock", "처음 재고"),
    RECEIVED: t("received", "입고"),
    SOLD: t("sold", "판매"),
    RETURNED: t("returned", "반품"),
    CORRECTED: t("corrected", "정정"),
  } satisfies Record<Movement["kind"], string>,
  bottles: t("Bottles", "병"),
  reference: t("Reference", "참조 번호"),
  referenceHint: t(
    "For example, the delivery note number. Each reference is only counted once.",
    "납품서 번호 등입니다. 같은 번호는 한 번만 셉니다",
  ),
  receive: t("Receive bottles", "입고"),
  receiveNow: t("Add to stock", "재고에 더하기"),
  received: t("The bottles are in stock.", "재고에 더했습니다."),
  correct: t("Correct the stock", "재고 정정"),
  correctNow: t("Correct", "정정하기"),
  correctHint: t(
    "Enter a negative number to write bottles off. For those of a release or an allocation, use its page",
    "줄일 때는 음수로. 선착순 판매나 배정 수량은 해당 판매 화면에서 폐기합니다",
  ),
  endSale: t("Take off sale", "판매 중단"),
  sellAgain: t("Sell again", "판매 재개"),
  openOrders: t("Orders still open:", "계속 진행하는 주문:"),
  endSaleDetail: t(
    "This only applies to new orders. Existing orders and releases are not affected.",
    "새 주문에만 적용합니다. 이미 들어온 주문과 선착순 판매는 그대로 진행합니다.",
  ),
  editWine: t("Change the wine", "와인 정보 바꾸기"),
  picture: t("Pictures in the shop", "매장에 보이는 사진"),
  choosePhoto: t("Upload a photo", "사진 올리기"),
  photoHint: t(
    "The first one stands on the shelf, so it should be upright, with the bottle in the middle",
    "첫 사진은 목록에 보이므로 세로로, 병이 가운데 오게 찍어 주세요",
  ),
  removePhoto: t("Remove the photo", "사진 지우기"),
  removePhotoDetail: t(
    "The shop will show a drawing of the bottle instead.",
    "매장에는 다시 병 그림이 보입니다.",
  ),
  save: t("Save", "저장"),
  saved: t("Saved.", "저장했습니다."),

  addWine: t("Add wine", "와인 추가하기"),
  addWineDetail: t("You can add a photo in the next step.", "사진은 다음 화면에서 올립니다."),
  sellAtOnce: t(
    "Put it on sale at once. Untick this for a wine that goes into a release or an allocation",
    "바로 판매 시작. 선착순 판매나 배정에 쓸 와인이면 선택하지 마세요",
  ),
  nextVintage: t("Next vintage", "다음 빈티지"),
  copyOf: (wine: string) =>
    t(
      `This is a copy of “${wine}” with its own stock. Check the year, the price and the description.`,
      `“${wine}” 정보를 복사했으며 재고는 따로 관리합니다. 빈티지, 가격, 설명을 확인해 주세요.`,
    ),
  wineAddedOffSale: (wine: string) =>
    t(
      `“${wine}” was added, and is not on sale yet.`,
      `“${wine}” 등록을 마쳤습니다. 아직 판매하지 않습니다.`,
    ),
  cutShown: (before: string) =>
    t(
      `Customers see the price as reduced from ${before}.`,
      `고객에게 ${before}에서 할인된 가격으로 표시됩니다.`,
    ),
  hideCut: t("The former price was a mistake", "이전 가격은 잘못 입력한 값입니다"),
  hideCutNow: t("Do not show a reduction", "할인으로 표시하지 않기"),
  wineAdded: (wine: string) => t(`“${wine}” is in the shop.`, `“${wine}” 등록을 마쳤습니다.`),
  manyWines: t("Import several wines from a file", "파일로 한꺼번에 등록하기"),
  asCustomersWillSee: t("As the shop will show it", "매장에 보일 모습"),
  wineNameHint: t("As on the label, without the year", "라벨에 적힌 대로, 빈티지는 빼고"),
  optional: t("Optional", "선택 사항"),
  moreWineFields: t(
    "More: size, description, numbers, reordering",
    "더 보기: 용량, 설명, 상품 코드, 재주문",
  ),
  name: t("Name", "이름"),
  producer: t("Producer", "생산자"),
  region: t("Region", "지역"),
  inKorean: (field: string) => t(`${field} in Hangul`, `${field} (한글)`),
  countryHint: t("Choose from the list", "목록에서 선택"),
  termsHint: t(
    "Optional. Choose from the list, separated by commas. Add other names under Translations.",
    "선택 사항. 목록에서 선택하고 여러 개는 쉼표로 구분합니다. 목록에 없는 이름은 용어 번역에서 추가할 수 있습니다",
  ),

  nonVintage: t("Non-vintage: a blend of several years", "논빈티지: 여러 해를 섞은 와인"),
  bottleMl: t("Bottle, in ml", "병 용량, ml"),
  packSize: t("Bottles sold together", "묶음 병 수"),
  packHint: t("The price and stock refer to the whole pack", "가격과 재고는 묶음 단위입니다"),
  sku: t("Your own number", "자체 상품 코드"),
  barcode: t("Barcode", "바코드"),
  barcodeHint: t(
    "8, 12, 13 or 14 digits. Vintages may share it",
    "8, 12, 13, 14자리. 빈티지가 달라도 같을 수 있습니다",
  ),
  lwinHint: t(
    "The wine trade's identifier: 7, 11, 16 or 18 digits",
    "업계 번호: 7, 11, 16, 18자리",
  ),
  wineFile: t("All wines as a file", "모든 와인을 파일로"),
  downloadWines: t("Download (CSV)", "내려받기 (CSV)"),
  alcohol: t("Alcohol, in percent", "알코올 도수, %"),
  price: t("Price", "가격"),
  initialStock: t("Bottles on hand", "보유 병 수"),
  reorderPoint: t("Reorder at", "재주문 기준"),
  reorderQuantity: t("Bottles to reorder", "재주문 병 수"),
  description: t("Description", "설명"),
};
