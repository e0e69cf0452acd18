package com.winemall.starter.database.migrations;

/// The setting `winemall.migrations`.
enum Migrations {
    /// Migrates the schema, then starts. Instances that start together wait for each other.
    RUN,

    /// Waits until another process has migrated the schema, then starts.
    AWAIT,

    /// Migrates the schema and exits. A rollout runs this once.
    ONLY
}
