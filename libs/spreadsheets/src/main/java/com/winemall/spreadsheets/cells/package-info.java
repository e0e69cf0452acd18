/// Parses the dates, times and numbers in the cells of an uploaded file.
@NullMarked
package com.winemall.spreadsheets.cells;

import org.jspecify.annotations.NullMarked;
