apiVersion: v2
name: tallystick
description: A Tallystick blockchain node, a test network, or the multi-tenant hosts of one organisation
type: application
version: 0.11.0
appVersion: 0.11.0
keywords: [blockchain, ledger, bft]
maintainers:
  - name: The Tallystick authors
annotations:
  artifacthub.io/license: Apache-2.0
