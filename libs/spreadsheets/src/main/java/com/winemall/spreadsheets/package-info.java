/// Reads the workbooks and CSV files that staff upload, and maps their columns to fields.
@NullMarked
package com.winemall.spreadsheets;

import org.jspecify.annotations.NullMarked;
