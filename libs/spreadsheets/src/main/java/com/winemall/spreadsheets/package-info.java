/// Reads the workbooks and CSV files that staff upload, and writes workbooks (`.xlsx`) for them.
@NullMarked
package com.winemall.spreadsheets;

import org.jspecify.annotations.NullMarked;
