apiVersion: v2
name: winemall
description: A shop for wines that run out
type: application
version: 2.2.0-SNAPSHOT
appVersion: "2.2.0-SNAPSHOT"
kubeVersion: ">=1.30.0-0"
