helm install kafka oci://registry-1.docker.io/bitnamicharts/kafka --version 32.4.3 -f values.yaml
