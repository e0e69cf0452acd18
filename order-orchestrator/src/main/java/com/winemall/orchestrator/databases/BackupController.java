package com.winemall.orchestrator.databases;

import com.winemall.starter.clients.api.BackupLookupApi;
import com.winemall.starter.security.AccessRules;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// Reports the state of the database backups.
@RestController
class BackupController implements BackupLookupApi {

    private final BackupRepository backups;

    BackupController(BackupRepository backups) {
        this.backups = backups;
    }

    @Operation(
            summary = "Retrieve the backup status",
            description =
                    """
                    Returns the last backup, its off-site copy and the disk usage, as the backup
                    container of a Docker Compose installation last reported them. Elsewhere,
                    `monitored` is false.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping("/api/databases/backup")
    BackupStatus status() {
        return backups.status();
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public boolean lacksOffSiteCopy() {
        return backups.status().lacksOffSiteCopy();
    }
}
