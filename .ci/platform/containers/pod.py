"""Turns the chart's StatefulSet into a pod for Podman, which has neither StatefulSets nor fsGroup.

    pod.py FOLDER MANIFEST...

Writes FOLDER/pod.yaml; FOLDER/probes, with the scheme, port and path of each probe; and a folder for each volume, with the owner,
group and modes that a kubelet gives it.
"""

import base64
import os
import stat
import sys
from pathlib import Path

import yaml

folder = Path(sys.argv[1])
objects = [found for name in sys.argv[2:] for found in yaml.safe_load_all(Path(name).read_text()) if found]
(stateful_set,) = [found["spec"] for found in objects if found["kind"] == "StatefulSet"]
pod = stateful_set["template"]["spec"]
(container,) = pod["containers"]


def find(kind, name):
    (match,) = [found for found in objects if found["kind"] == kind and found["metadata"]["name"] == name]
    return match


def decode(entries):
    return {name: base64.b64decode(text) for name, text in entries.items()}


def set_access(path, mode):
    os.chown(path, 0, pod["securityContext"]["fsGroup"])
    os.chmod(path, mode)


def create_volume(name, mode, files=None, file_mode=None):
    (folder / name).mkdir(parents=True)
    set_access(folder / name, mode | stat.S_ISGID)
    for file_name, content in (files or {}).items():
        (folder / name / file_name).write_bytes(content)
        set_access(folder / name / file_name, file_mode | 0o440)


def create_volumes():
    for claim in stateful_set["volumeClaimTemplates"]:
        create_volume(claim["metadata"]["name"], 0o775)
    for volume in pod["volumes"]:
        if "secret" in volume:
            source = volume["secret"]
            files = decode(find("Secret", source["secretName"])["data"])
        elif "configMap" in volume:
            source = volume["configMap"]
            config_map = find("ConfigMap", source["name"])
            files = decode(config_map.get("binaryData", {}))
            files.update({name: text.encode() for name, text in config_map.get("data", {}).items()})
        else:
            source, files = volume["emptyDir"], {}
        create_volume(volume["name"], 0o777, files, source.get("defaultMode", 0o644))


def mount_folders():
    pod["volumes"] = []
    for mount in container["volumeMounts"]:
        path = folder / mount["name"] / mount.pop("subPath", "")
        kind = "Directory" if path.is_dir() else "File"
        pod["volumes"].append({"name": mount["name"], "hostPath": {"path": str(path), "type": kind}})


def extract_probes():
    """Podman would run curl in the container, which has none. A kubelet calls the probes from outside."""
    ports = {port["name"]: port["containerPort"] for port in container["ports"]}
    requests = [container.pop(kind + "Probe")["httpGet"] for kind in ("startup", "liveness", "readiness")]
    (folder / "probes").write_text("".join(f"{get['scheme'].lower()} {ports[get['port']]} {get['path']}\n" for get in requests))


create_volumes()
mount_folders()
extract_probes()
del container["resources"]  # they need cgroups
environment = [find("ConfigMap", source["configMapRef"]["name"]) for source in container["envFrom"]]
manifest = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "chart"}, "spec": pod}
(folder / "pod.yaml").write_text(yaml.safe_dump_all([*environment, manifest]))
