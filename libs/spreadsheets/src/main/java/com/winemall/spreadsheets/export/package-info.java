/// Writes workbooks (`.xlsx`) and CSV files. Start with [XlsxWriter].
@NullMarked
package com.winemall.spreadsheets.export;

import org.jspecify.annotations.NullMarked;
