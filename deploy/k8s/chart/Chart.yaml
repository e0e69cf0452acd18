apiVersion: v2
name: winemall
description: A shop for wines that run out
type: application
version: 2.1.0
appVersion: "2.1.0"
kubeVersion: ">=1.30.0-0"
