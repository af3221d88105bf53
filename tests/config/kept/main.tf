# SPDX-License-Identifier: GPL-3.0-or-later
resource "kubernetes_manifest" "nightly" {
  manifest = {
    kind = "FlinkDeployment"
    spec = {
      flinkConfiguration = {
        "high-availability.type" = "kubernetes" # by labels
        "heartbeat.timeout"      = "20 s"
        "kubernetes.cluster-id"  = "nightly"
      }
    }
  }
}
