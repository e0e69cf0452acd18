package com.winemall.product.imports.plan;

import static com.winemall.product.imports.plan.PlannedLists.cells;
import static com.winemall.product.imports.plan.PlannedLists.verdict;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.product.imports.columns.WineListLayout;
import com.winemall.product.imports.sheet.ImportMode;
import com.winemall.product.imports.sheet.ImportOptions;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.product.wine.WineType;
import com.winemall.spreadsheets.ImportField;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The titles and habits of the trade's exports. The wines are invented.
class TradeListsTest {

    private static final String WINE =
            "name producer type country region grapes vintage bottleMl abv price initialStock sku";

    private static List<String> wines(String currency, String file) {
        return new PlannedLists(currency)
                .plan(file).stream()
                        .map(row ->
                                row.outcome() == PlannedRow.Outcome.CREATED
                                        ? cells(row, WINE)
                                        : verdict(row))
                        .toList();
    }

    @Test
    void each_column_of_the_shops_own_file_is_a_field() {
        assertThat(WineListLayout.LAYOUT.fields())
                .extracting(ImportField::name)
                .containsAll(ProductSheet.COLUMNS.subList(1, ProductSheet.COLUMNS.size()));
    }

    @Test
    void shopify_has_variants_and_pictures_in_rows_of_their_own() {
        assertThat(
                        wines(
                                "EUR",
                                """
                                Handle,Title,Body (HTML),Vendor,Type,Tags,Published,Option1 Name,Option1 Value,Variant SKU,Variant Inventory Qty,Variant Price,Variant Compare At Price,Image Src
                                merle,Clos du Merle 2021,<p>Plum</p>,Exemple,Wine,"France, red, organic",TRUE,Size,750ml,EX-1,12,24.90,30.00,a.jpg
                                merle,,,,,,,,1.5L,EX-2,3,55.00,,b.jpg
                                merle,,,,,,,,,,,,,c.jpg
                                """))
                .containsExactly(
                        "Clos du Merle|Exemple|RED|France|||2021|750||2490|12|EX-1",
                        "Clos du Merle|Exemple|RED|France|||2021|1500||5500|3|EX-2");
    }

    @Test
    void cafe24_has_codes_in_place_of_producer_and_country() {
        var file =
                """
                상품코드,자체 상품코드,진열상태,판매상태,상품명,영문 상품명,소비자가,공급가,상품가,판매가,제조사,브랜드,원산지
                P00000AB,,Y,N,끌로 뒤 메를 2021,Clos du Merle 2021,0.00,20000.00,35454.00,39000.00,M000000U,B0000000,1798
                P00000AC,,Y,Y,메를 블랑,,0.00,20000.00,35454.00,41000.00,M000000U,B0000000,1798
                """;
        var options = new ImportOptions(null, WineType.RED, "프랑스", null, null, 6, null, null);

        assertThat(
                        new PlannedLists("KRW")
                                .plan(file.getBytes(UTF_8), options, ImportMode.ROW_BY_ROW))
                .extracting(row -> cells(row, WINE + " nameKo forSale"))
                .containsExactly(
                        "Clos du Merle|Clos du Merle|RED|프랑스|||2021|||39000|6|P00000AB|끌로 뒤 메를|false",
                        "메를 블랑|메를 블랑|RED|프랑스||||||41000|6|P00000AC|메를 블랑|true");
    }

    @Test
    void smart_store() {
        assertThat(
                        wines(
                                "KRW",
                                """
                                상품번호(스마트스토어),판매자상품코드,상품명,판매상태,재고수량,판매가,할인가,대분류,세분류,제조사명,브랜드명,원산지
                                123,A-1,산머루 와인 375ml,판매중,7,19000,17000,식품,레드와인,예시농원,예시,국산
                                """))
                .containsExactly("산머루 와인|예시농원|RED|국산||||375||19000|7|A-1");
    }

    @Test
    void cellartracker() {
        assertThat(
                        wines(
                                "USD",
                                """
                                iWine,WineBarcode,Quantity,Size,Price,Valuation,Vintage,Wine,Locale,Country,Region,SubRegion,Appellation,Producer,Type,Varietal
                                77,W77_750ml,2,750ml,48.5,60,1001,Exemple Brut,"France, Champagne",France,Champagne,Unknown,Champagne,Exemple,White - Sparkling,Chardonnay
                                """))
                .containsExactly(
                        "Exemple Brut|Exemple|SPARKLING|France|Champagne|Chardonnay||750||4850|2|77");
    }

    @Test
    void vivino() {
        assertThat(
                        wines(
                                "BRL",
                                """
                                Winery,Wine name,Vintage,Region,Country,Regional wine style,Average rating,Wine type,Cellar count,Wine price
                                Ejemplo,Finca Malbec,2018,Mendoza,Argentina,Argentinian Malbec,3.41,Red Wine,,BRL 56
                                """))
                .containsExactly("Finca Malbec|Ejemplo|RED|Argentina|Mendoza||2018|||5600|0|");
    }

    @Test
    void wine21_has_numbers_of_its_own_under_the_title_id() {
        assertThat(
                        wines(
                                "KRW",
                                """
                                ,id,name,producer,nation,local1,local2,varieties1,varieties2,type,abv,degree,price,year,ml
                                0,137000,Alto,Ejemplo,Chile,Central Valley,Maipo,Merlot,Syrah & Shiraz,Red,14~15,17~19,220000,0,750
                                """))
                .containsExactly(
                        "Alto|Ejemplo|RED|Chile|Central Valley, Maipo|Merlot; Syrah||750|14.50|220000|0|");
    }

    @Test
    void a_korean_list_takes_no_bottles_from_its_grades() {
        assertThat(
                        wines(
                                "KRW",
                                """
                                상품명,와이너리,종류,생산국,등급,빈티지,용량,도수,가격
                                메를,엑장플,레드,프랑스,1,NV,750ml,13~14%,"39,000"
                                """))
                .containsExactly("메를|엑장플|RED|프랑스||||750|13.50|39000|0|");
    }

    @Test
    void alko_has_a_heading_and_other_drinks() {
        assertThat(
                        wines(
                                "EUR",
                                """
                                Alkon hinnasto
                                Numero;Nimi;Valmistaja;Pullokoko;Hinta;Litrahinta;Tyyppi;Alatyyppi;Valmistusmaa;Alue;Vuosikerta;Rypäleet;Alkoholi-%
                                000101;Exemple 2021;Domaine;0.75 l;34.00;45.2;punaviinit;Mehevä;Ranska;Jura;2021;Merlot, Sangiovese, ;14.5
                                000102;Tawny;Quinta;0.5 l;19.90;39.8;jälkiruokaviinit, väkevöidyt ja muut viinit;Portviinit;Portugali;;;;20.0
                                000103;Blanco;Ron;0.7 l;29.90;42.7;rommit;White;Kuuba;;;;40.0
                                """))
                .containsExactly(
                        "Exemple|Domaine|RED|France|Jura|Merlot; Sangiovese|2021|750|14.50|3400|0|000101",
                        "Tawny|Quinta|FORTIFIED|Portugal||||500|20.00|1990|0|000102",
                        "SKIPPED type:SKIPPED");
    }

    @Test
    void vinmonopolet() {
        assertThat(
                        wines(
                                "NOK",
                                """
                                Varenummer;Varenavn;Volum;Pris;Literpris;Varetype;Farge;Land;Distrikt;Underdistrikt;Argang;Rastoff;Alkohol;Produsent
                                2002;Beispiel 2015;0,38;119,90;319,73;Hvitvin;Lys gul.;Tyskland;Mosel;Øvrige;2015;Riesling 100%;9,50;Weingut
                                """))
                .containsExactly(
                        "Beispiel|Weingut|WHITE|Germany|Mosel|Riesling|2015|375|9.50|11990|0|2002");
    }

    @Test
    void liv_ex_and_x_wines_have_no_prices() {
        var options = new ImportOptions(null, null, null, null, 5000L, null, false, null);
        var livEx =
                """
                LWIN,STATUS,DISPLAY_NAME,PRODUCER_TITLE,PRODUCER_NAME,WINE,COUNTRY,REGION,SUB_REGION,COLOUR,TYPE,SUB_TYPE
                1000001,Live,"Chateau Exemple, Pauillac",Chateau,Exemple,NA,France,Bordeaux,Pauillac,Red,Wine,Still
                1000002,Live,"Modele, Brut",NA,Modele,Brut,France,Champagne,NA,White,Wine,Sparkling
                """;
        var xWines =
                """
                WineID,WineName,Type,Grapes,ABV,Code,Country,RegionName,WineryName,Vintages
                100001,Exemplo,Dessert/Port,"['Touriga Nacional', 'Tinta Barroca']",20.0,PT,Portugal,Porto,Quinta,"[2020, 2019]"
                """;

        assertThat(
                        Stream.of(livEx, xWines)
                                .flatMap(it ->
                                        new PlannedLists("EUR")
                                                        .plan(
                                                                it.getBytes(UTF_8),
                                                                options,
                                                                ImportMode.ROW_BY_ROW)
                                                        .stream()))
                .extracting(row -> cells(row, WINE + " lwin forSale"))
                .containsExactly(
                        "Chateau Exemple|Chateau Exemple|RED|France|Bordeaux, Pauillac|||||5000|0||1000001|false",
                        "Brut|Modele|SPARKLING|France|Champagne|||||5000|0||1000002|false",
                        "Exemplo|Quinta|FORTIFIED|Portugal|Porto|Touriga Nacional; Tinta Barroca|||20.00|5000|0|100001||false");
    }
}
