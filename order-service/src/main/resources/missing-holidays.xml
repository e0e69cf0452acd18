<?xml version="1.0" encoding="UTF-8"?>
<!-- Public holidays that Jollyday 2.26.2 lacks, in its own format. Unless a comment names another source, they are the differences from the
     npm package date-holidays 3.39.2 for 2026 to 2029, in the countries of country-rules.txt with a statutory
     withdrawal period. Jollyday's wrong days stay, because an extra holiday is in the customer's favour. -->
<Configuration hierarchy="missing" description="Missing holidays" xmlns="https://focus_shift.de/jollyday/schema/holiday">
  <Holidays/>
  <!-- The substitute for 1 May follows Easter Monday: Labour Code, article 154(2). -->
  <SubConfigurations hierarchy="bg" description="Bulgaria">
    <Holidays>
      <Fixed month="MAY" day="4" validFrom="2027" validTo="2027"/>
      <Fixed month="MAY" day="4" validFrom="2032" validTo="2032"/>
    </Holidays>
  </SubConfigurations>
  <!-- Days that move the deadline: Consumer Contracts Act, section 19(6). -->
  <SubConfigurations hierarchy="dk" description="Denmark">
    <Holidays>
      <Fixed month="JUNE" day="5"/>
      <Fixed month="DECEMBER" day="24"/>
      <Fixed month="DECEMBER" day="31"/>
    </Holidays>
  </SubConfigurations>
  <!-- Regions choose their days each year: Royal Decree 2001/1983, article 45. These recur in Valencia and Murcia (19 March),
       Ceuta (13 June, 5 August), Galicia (25 July), Melilla (17 September) and Navarre (3 December): python-holidays 0.105. -->
  <SubConfigurations hierarchy="es" description="Spain">
    <Holidays>
      <Fixed month="MARCH" day="19"/>
      <Fixed month="JUNE" day="13"/>
      <Fixed month="JULY" day="25"/>
      <Fixed month="AUGUST" day="5"/>
      <Fixed month="SEPTEMBER" day="17"/>
      <Fixed month="DECEMBER" day="3"/>
    </Holidays>
  </SubConfigurations>
  <!-- Abolition days of the overseas departments, Saint-Martin and Saint-Barthélemy: Labour Code, article L3422-2. -->
  <SubConfigurations hierarchy="fr" description="France">
    <Holidays>
      <Fixed month="APRIL" day="27"/>
      <Fixed month="MAY" day="22"/>
      <Fixed month="MAY" day="27"/>
      <Fixed month="JUNE" day="10"/>
      <Fixed month="OCTOBER" day="9"/>
      <Fixed month="DECEMBER" day="20"/>
    </Holidays>
  </SubConfigurations>
  <!-- Good Friday, and the bridge days after Ascension and Corpus Christi. -->
  <SubConfigurations hierarchy="li" description="Liechtenstein">
    <Holidays>
      <ChristianHoliday type="GOOD_FRIDAY"/>
      <RelativeToEasterSunday>
        <chronology>GREGORIAN</chronology>
        <days>40</days>
      </RelativeToEasterSunday>
      <RelativeToEasterSunday>
        <chronology>GREGORIAN</chronology>
        <days>61</days>
      </RelativeToEasterSunday>
    </Holidays>
  </SubConfigurations>
  <SubConfigurations hierarchy="lt" description="Lithuania">
    <Holidays>
      <Fixed month="DECEMBER" day="24"/>
    </Holidays>
  </SubConfigurations>
  <!-- Days that a decree equates with holidays, three years at a time: Algemene termijnenwet, article 3(3). -->
  <SubConfigurations hierarchy="nl" description="Netherlands">
    <Holidays>
      <Fixed month="MAY" day="7" validFrom="2027" validTo="2027"/>
      <Fixed month="APRIL" day="28" validFrom="2028" validTo="2028"/>
      <Fixed month="MAY" day="26" validFrom="2028" validTo="2028"/>
    </Holidays>
  </SubConfigurations>
</Configuration>
