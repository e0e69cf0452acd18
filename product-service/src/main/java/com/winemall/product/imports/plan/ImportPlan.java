package com.winemall.product.imports.plan;

import com.winemall.contracts.ProductId;
import com.winemall.product.imports.columns.WineList;
import com.winemall.product.imports.plan.ImportResult.ChangedCell;
import com.winemall.product.imports.plan.PlannedRow.Outcome;
import com.winemall.product.imports.sheet.Facts;
import com.winemall.product.imports.sheet.ImportMode;
import com.winemall.product.imports.sheet.ImportRemark;
import com.winemall.product.imports.sheet.ImportRemark.Code;
import com.winemall.product.imports.sheet.KnownWines;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.product.imports.sheet.SheetRow;
import com.winemall.product.imports.text.Places;
import com.winemall.product.imports.text.ProducerNames;
import com.winemall.product.imports.text.WordParser;
import com.winemall.product.wine.Translations;
import com.winemall.product.wine.WineStatus;
import com.winemall.starter.IdGenerator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides what each row of a list would do: which wine it means, and whether it adds that wine,
/// changes it, or is left out. It stores nothing.
public final class ImportPlan {

    /// What another vintage or size takes from the wine whose number it has, if its row lacks them.
    private static final List<String> INHERITED =
            ProductSheet.IDENTITY.stream()
                    .flatMap(it -> Translations.namesOf(it).stream())
                    .toList();

    private final KnownWines knownWines;
    private final DraftsBySku drafts;
    private final ImportRules rules;
    private final IdGenerator ids;
    private final ImportMode mode;
    private final Map<String, String> defaults;

    /// The row that means a wine, by the wine's id.
    private final Map<String, FirstRow> firstRows = new HashMap<>();

    /// The ids of the drafts that rows complete, by SKU.
    private final Map<String, ProductId> draftIds = new HashMap<>();

    private final List<PlannedRow> rows = new ArrayList<>();

    /// The rows that would change the region of a wine. They are planned last, so that a Pommard
    /// does not take the place of a wine without a region that a later row names.
    private final List<SheetRow> postponed = new ArrayList<>();

    private ImportPlan(
            WineList list,
            KnownWines knownWines,
            List<IncompleteWine> drafts,
            ImportRules rules,
            IdGenerator ids) {
        this.knownWines = knownWines;
        this.drafts = new DraftsBySku(drafts);
        this.rules = rules;
        this.ids = ids;
        this.mode = list.mode();
        this.defaults = list.options().cells();
    }

    /// @param knownWines the existing wines, to which this method adds the file's new ones
    /// @param drafts the drafts that a row may complete
    public static List<PlannedRow> of(
            WineList list,
            KnownWines knownWines,
            List<IncompleteWine> drafts,
            ImportRules rules,
            IdGenerator ids) {
        var plan = new ImportPlan(list, knownWines, drafts, rules, ids);
        list.forEachRow(row -> plan.plan(row, true));
        plan.postponed.forEach(row -> plan.plan(row, false));
        plan.rows.sort(Comparator.comparingInt(PlannedRow::number));
        return plan.rows;
    }

    private void plan(SheetRow row, boolean mayPostpone) {
        if (row.isSkipped()) {
            rows.add(PlannedRow.skipped(row.number(), row.cells(), row.remarks()));
        } else if (row.hasId()) {
            rows.add(withId(row));
        } else {
            withoutId(row, mayPostpone).ifPresentOrElse(rows::add, () -> postponed.add(row));
        }
    }

    private PlannedRow withId(SheetRow row) {
        List<ImportRemark> remarks = new ArrayList<>(row.remarks());
        var wine = knownWines.withId(row.text(ProductSheet.ID));
        if (wine == null) {
            remarks.add(
                    Code.UNKNOWN_ID.on(
                            ProductSheet.ID, row.text(ProductSheet.ID), "is not that of a wine"));
            return PlannedRow.skipped(row.number(), row.cells(), remarks);
        }
        var stock = row.text(ProductSheet.INITIAL_STOCK);
        if (!stock.isEmpty() && mode == ImportMode.ALL_OR_NOTHING) {
            remarks.add(
                    Code.INVALID.on(
                            ProductSheet.INITIAL_STOCK,
                            stock,
                            "is only for new wines; enter a receipt or a correction"));
        }
        return change(row, new HashMap<>(row.cells()), wine, remarks);
    }

    private Optional<PlannedRow> withoutId(SheetRow row, boolean mayPostpone) {
        List<ImportRemark> remarks = new ArrayList<>(row.remarks());
        // An empty cell keeps the stored value, because a supplier's list leaves out what only the
        // merchant knows.
        Map<String, String> cells = new HashMap<>(row.cells());
        cells.values().removeIf(String::isEmpty);
        var needed = drafts.neededBy(cells, suppliedFields(row, cells));
        if (!needed.isEmpty() && find(cells).isEmpty()) {
            var fitting = needed.stream().filter(it -> it.isDescribedBy(cells)).toList();
            if (fitting.size() == 1) {
                fitting.getFirst().complete(cells, remarks);
                draftIds.put(KnownWines.sku(cells), fitting.getFirst().step().id());
            } else if (!cells.containsKey("name")) {
                remarks.add(
                        fitting.isEmpty()
                                ? ImportRules.otherWine("sku", needed.getFirst().step().cells())
                                : Code.AMBIGUOUS.on(
                                        "sku", row.text("sku"), "is that of several drafts"));
                return Optional.of(PlannedRow.skipped(row.number(), cells, remarks));
            }
        }
        boolean isGuided = mode == ImportMode.GUIDED;
        boolean mayBeHidden = isGuided && IncompleteWine.ignoreOptionalErrors(cells, remarks);
        // Without its size, a Jeroboam would pass for the bottle of the same wine.
        boolean isUnclear = isGuided && IncompleteWine.lacksIdentity(remarks);
        var found = isUnclear ? knownWines.withSku(KnownWines.sku(cells)) : find(cells);
        if (isGuided
                && found.stream().noneMatch(wine -> hasSameNames(wine, cells))
                && ProducerNames.align(cells)
                && !isUnclear) {
            found = find(cells);
        }
        if (mayPostpone
                && knownWines.withSku(KnownWines.sku(cells)).isEmpty()
                && found.stream()
                        .anyMatch(wine -> !KnownWines.keeps(KnownWines.region(wine), cells))) {
            return Optional.empty();
        }
        var sibling = mode != ImportMode.ALL_OR_NOTHING ? sibling(cells) : null;
        if (mayBeHidden && (sibling != null || found.isEmpty())) {
            cells.put(ProductSheet.STATUS, WineStatus.DRAFT.name());
        }
        return Optional.of(
                sibling != null
                        ? otherBottling(row, cells, sibling, remarks)
                        : addOrChange(row, cells, found, remarks));
    }

    private Set<String> suppliedFields(SheetRow row, Map<String, String> cells) {
        return Stream.of(cells, defaults, row.inferred())
                .flatMap(it -> it.keySet().stream())
                .collect(Collectors.toSet());
    }

    private static boolean hasSameNames(Map<String, String> wine, Map<String, String> cells) {
        return Stream.of("name", "producer")
                .allMatch(it -> Objects.equals(wine.get(it), cells.get(it)));
    }

    /// Returns the wine that has the row's SKU, if the row is another vintage or size of it.
    private @Nullable Map<String, String> sibling(Map<String, String> cells) {
        return knownWines.withSku(KnownWines.sku(cells)).stream()
                .filter(wine ->
                        !KnownWines.otherBottling(wine, cells).isEmpty()
                                && !KnownWines.isOtherWine(wine, cells))
                .findFirst()
                .orElse(null);
    }

    /// Gives the row a number that follows from its SKU and its bottling, such as `EX-1-2020`, so
    /// that the next list finds the same wine again. The merchant may also have added that wine
    /// already, under any number.
    private PlannedRow otherBottling(
            SheetRow row,
            Map<String, String> cells,
            Map<String, String> sibling,
            List<ImportRemark> remarks) {
        var number = sibling.get("sku") + "-" + KnownWines.otherBottling(sibling, cells);
        boolean hasVintage = cells.containsKey("vintage") || cells.containsKey("nonVintage");
        Map<String, String> completed = new HashMap<>(sibling);
        completed.keySet().retainAll(INHERITED);
        if (hasVintage) {
            completed.keySet().removeAll(Set.of("vintage", "nonVintage"));
        }
        completed.putAll(cells);
        completed.remove("sku");
        var found =
                knownWines.withSku(number).isEmpty() ? find(completed) : knownWines.withSku(number);
        if (!found.isEmpty()) {
            cells.remove("sku");
            return addOrChange(row, cells, found, remarks);
        }
        completed.put("sku", number);
        remarks.add(
                Code.NEW_NUMBER.on(
                        "sku",
                        number,
                        "is that of another vintage or size, so this wine is added as " + number));
        return add(row, completed, remarks);
    }

    /// The producer and the size for the whole list count here, because the wines that an earlier
    /// import of the list has added have them.
    private List<Map<String, String>> find(Map<String, String> cells) {
        Map<String, String> identity = new HashMap<>(cells);
        identity.putIfAbsent(
                "producer", defaults.getOrDefault("producer", cells.getOrDefault("name", "")));
        identity.computeIfAbsent("bottleMl", defaults::get);
        return knownWines.find(identity, wine -> mayChangeRegion(wine, cells));
    }

    /// Each region is another wine. A stored wine may lack its row's region or spell it otherwise,
    /// and may have any region for an API client.
    private boolean mayChangeRegion(Map<String, String> wine, Map<String, String> cells) {
        var first = firstRows.get(idOf(wine));
        return first != null
                ? KnownWines.keeps(first.region(), cells)
                : mode == ImportMode.ALL_OR_NOTHING
                        || Places.agree(KnownWines.region(wine), KnownWines.region(cells));
    }

    private PlannedRow addOrChange(
            SheetRow row,
            Map<String, String> cells,
            List<Map<String, String>> found,
            List<ImportRemark> remarks) {
        if (found.isEmpty()) {
            return unknownNumber(cells)
                    .map(it -> PlannedRow.skipped(row.number(), cells, List.of(it)))
                    .orElseGet(() -> add(row, cells, remarks));
        }
        if (found.size() > 1) {
            var candidates = found.stream().map(ImportPlan::idOf).toList();
            remarks.add(
                    Code.AMBIGUOUS.on(
                            ProductSheet.ID,
                            "",
                            "is needed: the shop has this wine as " + candidates));
            return PlannedRow.skipped(row.number(), cells, remarks);
        }
        if (mode != ImportMode.ALL_OR_NOTHING && KnownWines.isOtherWine(found.getFirst(), cells)) {
            remarks.add(ImportRules.otherWine("name", found.getFirst()));
            return PlannedRow.skipped(row.number(), cells, remarks);
        }
        return change(row, cells, found.getFirst(), remarks);
    }

    /// A row that names its wine only by a number is meant to change that wine, not to add one.
    private static Optional<ImportRemark> unknownNumber(Map<String, String> cells) {
        if (cells.containsKey("name") || cells.containsKey("producer")) {
            return Optional.empty();
        }
        return Stream.of("sku", "barcode", "lwin")
                .filter(cells::containsKey)
                .findFirst()
                .map(field -> {
                    var number = cells.getOrDefault(field, "");
                    return Code.UNKNOWN_NUMBER.on(
                            field,
                            number,
                            "is %s, which no wine has; correct it, or add the name of a new wine"
                                    .formatted(ImportRemark.shortened(number)));
                });
    }

    private PlannedRow add(SheetRow row, Map<String, String> cells, List<ImportRemark> remarks) {
        defaultsFor(row).forEach(cells::putIfAbsent);
        Facts.merge(cells, Map.of());
        if (mode != ImportMode.ALL_OR_NOTHING) {
            cells.putIfAbsent(ProductSheet.INITIAL_STOCK, "0");
            if (cells.containsKey("name")
                    && cells.putIfAbsent("producer", cells.get("name")) == null) {
                remarks.add(
                        Code.NO_PRODUCER.on(
                                "producer", "", "is missing, so the wine's name is taken"));
            }
        }
        row.inferred()
                .forEach((field, value) -> {
                    if (cells.putIfAbsent(field, value) == null) {
                        remarks.add(
                                Code.INFERRED.on(
                                        field,
                                        value,
                                        "is not stated, so " + value + " is assumed"));
                    }
                });
        var name = cells.getOrDefault("name", "");
        var producer = cells.getOrDefault("producer", "");
        if (mode == ImportMode.GUIDED && ProducerNames.isRepeated(name, producer)) {
            remarks.add(
                    Code.UNLIKELY.on(
                            "producer",
                            producer + " " + name,
                            "has a word that the name repeats, so the title has it twice"));
        }
        var draftId = draftIds.remove(KnownWines.sku(cells));
        var id = draftId == null ? new ProductId(ids.next()) : draftId;
        cells.put(ProductSheet.ID, id.toString());
        var step = new ImportStep(row.number(), id, true, false, Map.copyOf(cells));
        if (rules.apply(step, null, remarks) == null) {
            if (mode == ImportMode.GUIDED) {
                // The merchant knows a draft by its name, or else by its producer.
                cells.computeIfAbsent("name", _ -> cells.get("producer"));
            }
            if (mode != ImportMode.GUIDED || !cells.containsKey("name")) {
                return PlannedRow.skipped(row.number(), cells, remarks);
            }
            step = IncompleteWine.withoutInvalidCells(step.with(cells), remarks);
        }
        if (!IncompleteWine.lacksIdentity(remarks)) {
            knownWines.add(step.cells());
        } else if (cells.containsKey("sku")) {
            knownWines.addSku(KnownWines.sku(cells), step.cells());
        }
        firstRows.put(id.toString(), new FirstRow(row));
        var outcome = ImportRemark.hasError(remarks) ? Outcome.INCOMPLETE : Outcome.CREATED;
        return new PlannedRow(row.number(), outcome, step.cells(), step, List.of(), remarks);
    }

    /// The type and the country for the whole list give way to other ones that the row suggests.
    private Map<String, String> defaultsFor(SheetRow row) {
        Map<String, String> values = new HashMap<>(defaults);
        var country = row.inferred().get("country");
        if (mode == ImportMode.GUIDED && country != null) {
            values.computeIfPresent(
                    "country", (_, it) -> WordParser.isSameCountry(country, it) ? it : null);
        }
        if (row.inferred().containsKey("type")) {
            values.remove("type");
        }
        return values;
    }

    private PlannedRow change(
            SheetRow row,
            Map<String, String> cells,
            Map<String, String> wine,
            List<ImportRemark> remarks) {
        var first = firstRows.get(idOf(wine));
        if (first != null) {
            // With another price, it is probably another size or a wine whose name is cut short.
            boolean mayBeOther =
                    mode == ImportMode.GUIDED
                            && !row.hasId()
                            && row.text("sku").isEmpty()
                            && !row.text("price").equals(first.price());
            var field = mayBeOther && !cells.containsKey("bottleMl") ? "bottleMl" : "name";
            remarks.add(
                    Code.DUPLICATE.on(
                            row.hasId() ? ProductSheet.ID : field,
                            String.valueOf(first.number()),
                            "is the same wine as in row " + first.number()));
            return mayBeOther
                    ? add(row, cells, remarks)
                    : PlannedRow.skipped(row.number(), wine, remarks);
        }
        remarks.removeIf(remark -> row.matchesStored(wine, remark.field()));
        keepOnlyChanges(row, cells, wine);
        Facts.merge(cells, wine);
        var stock = cells.remove(ProductSheet.INITIAL_STOCK);
        if (stock != null && !stock.equals("0")) {
            remarks.add(
                    Code.STOCK_KEPT.on(
                            ProductSheet.INITIAL_STOCK,
                            stock,
                            "is not added, because the shop has this wine already; enter a receipt"));
        }
        if (!knownWines.withSku(KnownWines.sku(cells)).isEmpty()) {
            var holder = knownWines.withSku(KnownWines.sku(cells)).getFirst();
            remarks.add(
                    Code.OTHER_WINE.on("sku", KnownWines.label(holder), "is that of another wine"));
        }
        var step =
                new ImportStep(
                        row.number(),
                        new ProductId(UUID.fromString(idOf(wine))),
                        false,
                        row.hasId(),
                        Map.copyOf(cells));
        var product = cells.isEmpty() ? null : rules.apply(step, wine, remarks);
        if (ImportRemark.hasError(remarks)) {
            return PlannedRow.skipped(row.number(), wine, remarks);
        }
        firstRows.put(idOf(wine), new FirstRow(row));
        if (!KnownWines.sku(cells).isEmpty()) {
            knownWines.addSku(KnownWines.sku(cells), wine);
        }
        var changes = product == null ? List.<ChangedCell>of() : rules.changes(wine, product);
        return changes.isEmpty()
                ? new PlannedRow(row.number(), Outcome.UNCHANGED, wine, null, changes, remarks)
                : new PlannedRow(row.number(), Outcome.CHANGED, wine, step, changes, remarks);
    }

    /// Removes the cells that say what the shop has already, so that the step does not undo what
    /// staff change while the import runs.
    private static void keepOnlyChanges(
            SheetRow row, Map<String, String> cells, Map<String, String> wine) {
        cells.entrySet()
                .removeIf(cell ->
                        cell.getValue().equals(wine.getOrDefault(cell.getKey(), ""))
                                || row.matchesStored(wine, cell.getKey()));
        // An empty cell would bring back the default, and so publish a draft.
        List.of(ProductSheet.FOR_SALE, ProductSheet.STATUS, "featured")
                .forEach(field -> cells.remove(field, ""));
        if (KnownWines.sku(cells).equals(KnownWines.sku(wine))) {
            cells.remove("sku");
        }
        if (KnownWines.barcode(cells).equals(KnownWines.barcode(wine))) {
            cells.remove("barcode");
        }
    }

    private static String idOf(Map<String, String> wine) {
        return Objects.requireNonNull(wine.get(ProductSheet.ID));
    }

    private record FirstRow(int number, String price, String region) {
        FirstRow(SheetRow row) {
            this(row.number(), row.text("price"), row.text("region"));
        }
    }
}
