/// Decides what each converted row would create or change, and stores nothing. Start at
/// [ImportPlan].
@NullMarked
package com.winemall.product.imports.plan;

import org.jspecify.annotations.NullMarked;
